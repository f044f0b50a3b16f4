// A program for lab hosts: asks for an address as a simple resolver does, from a port of its own, and prints the answer that comes back.
//   node ask-plainly.ts NAME ADDRESS-TO-ASK
import { createSocket } from 'node:dgram';
import multicastDns from 'multicast-dns';

const [name, address] = process.argv.slice(2) as [string, string];
const socket = createSocket('udp4').bind(0, () => {
  const dns = multicastDns({ socket, bind: false, multicast: false });
  dns.on('response', ({ id, questions, answers }) => {
    console.log(JSON.stringify({ id, questions, answers }));
    process.exit();
  });
  dns.query({ id: 4711, questions: [{ name, type: 'A' }] }, { port: 5353, address });
});
