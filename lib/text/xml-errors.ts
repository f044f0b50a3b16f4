// Speakers and hand-edited exports break some rules of XML that don't affect what the document means.

const HARMLESS = [
  'Duplicate attribute',
  'Unencoded < in attribute value',
  'XML declaration not at the start',
  'Invalid XML declaration',
  'Invalid processing instruction name',
  'Processing instruction without a name',
  'More than one root tag',
];

/** Whether a strict `sax` parser can resume after this error without losing anything. Its errors have no codes. */
export const isHarmlessXmlError = ({ message }: Error): boolean => HARMLESS.some((start) => message.startsWith(start));
