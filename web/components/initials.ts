/** A letter or digit with its combining marks. */
const LETTER = /[\p{L}\p{N}]\p{M}*/u;

/** Up to two initials for a placeholder: "Salt Hours" gives "SH". Names without letters or digits give a note. */
export function initialsOf(name: string): string {
  const words = name.replace(/^the\s+/i, '').split(/\s+/);
  const letters = words.flatMap((word) => LETTER.exec(word)?.[0] ?? []);
  return letters.slice(0, 2).join('').toUpperCase() || '♪';
}
