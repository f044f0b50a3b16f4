// Makes /api/openapi.json from the routes and schemas that the server itself uses, so that the description is always right.
import { ErrorSchema } from '../../lib/api/fields.ts';
import { routes } from '../../lib/api/index.ts';
import { type Route, splitRoute } from '../../lib/api/route.ts';
import type { Schema } from '../../lib/api/schema.ts';

const parameters = (place: 'query' | 'path', schema: Schema | undefined): object[] =>
  Object.entries(schema?.properties ?? {}).map(([name, { description, ...property }]) => ({
    name,
    in: place,
    required: place === 'path' || (schema?.required ?? []).includes(name),
    ...(description === undefined ? {} : { description }),
    schema: property,
  }));

const success = ({ response: schema, type, status }: Route): object => ({
  [status ?? 200]: {
    description: 'Success',
    ...(schema === undefined && type === undefined
      ? {}
      : { content: { [type ?? 'application/json']: { schema: schema ?? { type: 'string' } } } }),
  },
});

const LISTENER = [{}, { token: [] }, { session: [] }] as const;
const SECURITY = {
  anybody: [],
  party: LISTENER,
  listener: LISTENER,
  member: LISTENER,
  owner: [{ token: [] }, { session: [] }],
  machine: [{ token: [] }, { session: [] }],
} as const;

export function openapiOf(version: string): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const [name, route] of Object.entries<Route>(routes)) {
    const { method, path: pattern } = splitRoute(name);
    const path = pattern.replace(/:(\w+)/g, '{$1}');
    paths[path] ??= {};
    paths[path][method.toLowerCase()] = {
      summary: route.summary,
      security: SECURITY[route.audience],
      parameters: [...parameters('path', route.params), ...parameters('query', route.query)],
      ...(route.body === undefined
        ? {}
        : { requestBody: { required: true, content: { 'application/json': { schema: route.body } } } }),
      ...(route.upload && { requestBody: { required: true, content: { 'application/octet-stream': {} } } }),
      responses: {
        ...success(route),
        ...(route.audio
          ? {
              206: { description: 'The requested range' },
              304: { description: 'Not changed since the last request' },
              416: { description: 'The requested range is outside the file' },
            }
          : {}),
        default: { description: 'Error', content: { 'application/json': { schema: ErrorSchema } } },
      },
    };
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'spotify-peer',
      version,
      description:
        'The HTTP API of one spotify-peer computer. On an open network, anyone can listen without logging in. Managing the computer requires its token or a login. On a private network, people log in with a name and password. ' +
        'Later releases may add fields to responses, and values to every enum that is marked with x-extensible. The other enums are fixed.',
    },
    components: {
      securitySchemes: {
        token: { type: 'http', scheme: 'bearer', description: "The computer's token" },
        session: {
          type: 'apiKey',
          in: 'cookie',
          name: 'spotify-peer',
          description:
            'Cookie set by a login link. Its full name is spotify-peer- followed by eight hex digits that differ between computers. The cookie set by POST /api/login is named spotify-peer-login- followed by eight digits that identify the network.',
        },
      },
    },
    paths,
  };
}
