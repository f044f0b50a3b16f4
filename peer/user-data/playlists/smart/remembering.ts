// A cache for functions of a text. A library has many songs of one artist, so the same text comes again and again.
export function remembering<T>(answerTo: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    let answer = known.get(text);
    if (answer === undefined) known.set(text, (answer = answerTo(text)));
    return answer;
  };
}
