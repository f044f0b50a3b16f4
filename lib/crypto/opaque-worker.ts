// The worker thread of opaque.ts. It runs one step of OPAQUE (RFC 9807), which proves a password without sending it.
import { parentPort, workerData } from 'node:worker_threads';
import { client, ready, server } from '@serenity-kit/opaque';

/** Guessing a password from its OPAQUE record costs about as much as from its scrypt hash (passwords.ts). Anyone who
 *  has the record also has that hash. */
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
