// Makes /api/openapi.json from the routes and schemas that the server itself uses, so that the description is always right.
import { ErrorSchema } from './schemas.ts';
import type { Route } from './routes/index.ts';

const parameters = (place: 'query' | 'path', schema: Route['query']): object[] =>
  Object.entries(schema?.properties ?? {}).map(([name, { description, ...property }]) => ({
    name,
    in: place,
    required: place === 'path' || (schema?.required ?? []).includes(name),
    ...(description === undefined ? {} : { description }),
    schema: property,
  }));

const answer = ({ answer: schema, type, status }: Route): object => ({
  [status ?? 200]: {
    description: 'Success',
    ...(schema === undefined && type === undefined
      ? {}
      : { content: { [type ?? 'application/json']: { schema: schema ?? { type: 'string' } } } }),
  },
});

const LISTENER = [{}, { token: [] }, { session: [] }] as const;
const SECURITY = { anybody: [], party: LISTENER, listener: LISTENER, member: LISTENER, owner: [{ token: [] }, { session: [] }] } as const;

export function openapiOf(routes: readonly Route[], version: string): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of routes) {
    const path = route.path.replace(/:(\w+)/g, '{$1}');
    paths[path] ??= {};
    paths[path][route.method.toLowerCase()] = {
      summary: route.summary,
      security: SECURITY[route.audience],
      parameters: [...parameters('path', route.params), ...parameters('query', route.query)],
      ...(route.body === undefined ? {} : { requestBody: { required: true, content: { 'application/json': { schema: route.body } } } }),
      responses: {
        ...answer(route),
        ...(route.audio ? { 206: { description: 'The requested range' }, 304: { description: 'Not changed since the last request' }, 416: { description: 'The requested range is outside the file' } } : {}),
        default: { description: 'Error', content: { 'application/json': { schema: ErrorSchema } } },
      },
    };
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'spotify-peer',
      version,
      description: "The API of one peer. On an open network everybody may listen without a login. Managing the machine takes the machine's token or a login. On a closed network people log in with a name and a password.",
    },
    components: {
      securitySchemes: {
        token: { type: 'http', scheme: 'bearer', description: 'Token of the machine' },
        session: { type: 'apiKey', in: 'cookie', name: 'spotify-peer', description: 'Cookie that a login link sets. The full name is spotify-peer- and eight hex digits, which differ between machines. The cookie of a person, which POST /api/login sets, is called spotify-peer-login- and eight digits of the network.' },
      },
    },
    paths,
  };
}
