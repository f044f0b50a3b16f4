// Wine only starts Node 22. This is preloaded there, and adds the newer methods that the program calls.
const add = (owner, method) =>
  Object.defineProperty(owner, method.name, { value: method, writable: true, configurable: true });

for (const { prototype } of [Map, WeakMap]) {
  add(prototype, function getOrInsert(key, value) {
    return this.getOrInsertComputed(key, () => value);
  });
  add(prototype, function getOrInsertComputed(key, compute) {
    if (!this.has(key)) this.set(key, compute(key));
    return this.get(key);
  });
}

add(RegExp, function escape(text) {
  return text.replace(/[^\w\u0080-\uffff]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`);
});
