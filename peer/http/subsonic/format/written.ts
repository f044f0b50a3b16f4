/** The value of a field, already written in the response's format. In XML it includes the field's own elements.
 *  It can only be used directly inside the element that a call returns. */
export class Written {
  readonly parts: readonly Part[];

  constructor(parts: readonly Part[]) {
    this.parts = parts;
  }
}

export type Part = string | Buffer;
