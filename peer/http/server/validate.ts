// Checks input against our own JSON Schemas. A schema with a keyword that is not supported here is refused when its
// route is registered. Fastify's default, ajv, compiles code at each start: 50 ms and 8 MB for a dozen tiny objects. The
// whole start should take less than half a second.
import assert from 'node:assert/strict';
import type { Schema } from '../../../lib/api/schema.ts';
import { PeerError } from '../../../lib/errors.ts';

type Check = (value: unknown) => unknown;

const INTEGER = /^-?\d{1,15}$/;
const BOOLEANS = new Map<unknown, boolean>([[true, true], [false, false], ['true', true], ['1', true], ['false', false], ['0', false]]);

/** @param texts whether to read numbers and booleans from texts: a query holds only texts, JSON has all three types */
function compileProperty(name: string, schema: Schema, texts: boolean): Check {
  if (schema.type === 'array') return compileArray(name, schema, texts);
  if (schema.properties) return compileObject(name, schema, texts);
  const { type, pattern, minLength = 0, maxLength = Number.POSITIVE_INFINITY, minimum = -Infinity, maximum = Infinity, additionalProperties: _any, description: _, ...unknown } = schema;
  assert.deepEqual(Object.keys(unknown), [], `keywords of ${name} that are not checked`);
  const fail = (what: string): never => {
    throw new PeerError('BAD_USAGE', `${name} must be ${what}`);
  };
  if (typeof type === 'object') {
    const check = compileProperty(name, { ...schema, type: type[0] }, texts);
    return (value) => (value === null ? null : check(value));
  }
  if (type === 'object') return (value) => (typeof value === 'object' && value !== null && !Array.isArray(value) ? value : fail('an object'));
  if (type === 'boolean') return (value) => BOOLEANS.get(texts || typeof value === 'boolean' ? value : undefined) ?? fail('true or false');
  if (type === 'integer') {
    return (value) => {
      const number = texts && typeof value === 'string' && INTEGER.test(value) ? Number(value) : value;
      if (!Number.isSafeInteger(number)) return fail('a whole number');
      return (number as number) >= minimum && (number as number) <= maximum ? number : fail(`between ${minimum} and ${maximum}`);
    };
  }
  if (type === 'number') {
    return (value) => {
      if (typeof value !== 'number' || !Number.isFinite(value)) return fail('a number');
      return value >= minimum && value <= maximum ? value : fail(`between ${minimum} and ${maximum}`);
    };
  }
  assert.equal(type, 'string');
  const expression = pattern === undefined ? undefined : new RegExp(pattern, 'u');
  return (value) => {
    if (typeof value !== 'string') return fail('a single string');
    if (value.length < minLength || value.length > maxLength) return fail(`${minLength} to ${maxLength} characters long`);
    return expression === undefined || expression.test(value) ? value : fail(`of the form ${pattern}`);
  };
}

function compileArray(name: string, schema: Schema, texts: boolean): Check {
  const { type: _type, items, minItems = 0, maxItems, description: _, ...unknown } = schema;
  assert.deepEqual(Object.keys(unknown), [], `keywords of ${name} that are not checked`);
  assert(items !== undefined && maxItems !== undefined, `${name} says what it holds, and how much`);
  const check = compileProperty(`each of ${name}`, items, texts);
  return (value) => {
    if (!Array.isArray(value)) throw new PeerError('BAD_USAGE', `${name} must be a list`);
    if (value.length < minItems || value.length > maxItems) throw new PeerError('BAD_USAGE', `${name} must have ${minItems} to ${maxItems} entries`);
    return value.map(check);
  };
}

/** @param options.texts true for a query, where numbers and booleans arrive as texts
 *  @returns a check that hands back the input with its types, and throws BAD_USAGE otherwise */
export const compileInput = (schema: Schema, { texts }: { readonly texts: boolean }): ((input: unknown) => Record<string, unknown>) =>
  compileObject('the body', schema, texts);

function compileObject(what: string, schema: Schema, texts: boolean): (input: unknown) => Record<string, unknown> {
  const { type, additionalProperties, required = [], properties = {}, description: _, ...unknown } = schema;
  assert.deepEqual([type, additionalProperties, Object.keys(unknown)], ['object', false, []], 'an input schema that is not checked');
  const checks = new Map(Object.entries(properties).map(([name, property]) => [name, compileProperty(name, property, texts)]));
  return (input) => {
    if (typeof input !== 'object' || input === null || Array.isArray(input)) throw new PeerError('BAD_USAGE', `${what} must be a JSON object`);
    const given = Object.entries(input);
    for (const name of required) {
      if (!Object.hasOwn(input, name)) throw new PeerError('BAD_USAGE', `${name} is missing`);
    }
    return Object.fromEntries(
      given.map(([name, value]) => {
        const check = checks.get(name);
        if (check === undefined) throw new PeerError('BAD_USAGE', `unknown parameter ${name.slice(0, 32)}`);
        return [name, check(value)];
      }),
    );
  };
}
