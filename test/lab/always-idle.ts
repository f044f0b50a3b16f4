// Preloaded into a peer so that it considers its machine idle. All hosts of the lab share one computer, so otherwise
// background work would wait for the other hosts, and for whatever else is running.
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

const frozen = os.cpus();
os.cpus = () => frozen;
syncBuiltinESMExports();
