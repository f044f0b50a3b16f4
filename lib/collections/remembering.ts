// A cache for functions of a text or an object. A library has many songs of one artist, so the same text comes again and again.
export function remembering<T, Key = string>(answerTo: (key: Key) => T): (key: Key) => T {
  const known = new Map<Key, T>();
  return (key) => {
    let answer = known.get(key);
    if (answer === undefined) known.set(key, (answer = answerTo(key)));
    return answer;
  };
}
