// Runs one step of OPAQUE for opaque.ts.
import { parentPort, workerData } from 'node:worker_threads';
import { client, ready, server } from '@serenity-kit/opaque';

/** A guess costs about as much as against the scrypt hash, which everyone who has a record has too. */
const keyStretching = { 'argon2id-custom': { memory: 32 * 1_024, iterations: 1, parallelism: 1 } };

const steps = {
  /** Registration runs both sides here, because this computer has just been given the password. */
  register({ password, userIdentifier }: { readonly password: string; readonly userIdentifier: string }) {
    const serverSetup = server.createSetup();
    const started = client.startRegistration({ password });
    const response = server.createRegistrationResponse({ ...started, serverSetup, userIdentifier });
    const { registrationRecord } = client.finishRegistration({ ...started, ...response, password, keyStretching });
    return { serverSetup, registrationRecord };
  },
  startClient: client.startLogin,
  startServer: server.startLogin,
  finishClient: (input: client.FinishLoginParams) => client.finishLogin({ ...input, keyStretching }),
  finishServer: server.finishLogin,
};
export type OpaqueSteps = typeof steps;

await ready;
const { step, input } = workerData;
parentPort?.postMessage(steps[step as keyof OpaqueSteps]({ ...input, password: input.password?.normalize('NFC') }));
