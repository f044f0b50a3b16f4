// Tests that options which npm kept for itself are noticed.
import t from 'tap';
import { createCommandLine } from '../../../bin/command-line.ts';
import { checkNpmStart } from '../../../bin/options/npm-start.ts';

const program = createCommandLine();
const start = program.commands.find((command) => command.name() === 'start')!;
const NPM = { npm_lifecycle_event: 'start', npm_package_name: 'spotify-peer', npm_config_cache: '/home/anna/.npm' };
const check = (env: NodeJS.ProcessEnv) => () => checkNpmStart(program, start, { ...NPM, ...env });

t.test('an option before -- is refused with the form that works', async (t) => {
  t.throws(check({ npm_config_join: 'true' }), { code: 'BAD_USAGE', message: /npm start -- --join / });
  t.throws(check({ npm_config_network_key: 'code.txt' }), /-- --network-key /);
  t.throws(check({ npm_config_data: 'true' }), /-- --data /);
  t.throws(check({ npm_config_name: 'true' }), /-- --name /);
});

t.test("npm's own settings and other packages' scripts are accepted", async (t) => {
  t.doesNotThrow(check({ npm_config_name: 'Anna' }));
  t.doesNotThrow(check({ npm_config_join: 'true', npm_package_name: 'other' }));
});
