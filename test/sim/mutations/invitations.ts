// Faults that let the wrong person or computer into a private house.
import type { Mutation } from '../mutation.ts';

const file = 'peer/user-data/accounts/invitations.ts';

export const INVITATION_FAULTS: readonly Mutation[] = [
  {
    name: 'invitation-outlives-account',
    why: 'An old invitation gets the private data of someone who had its name in the meantime.',
    patches: [{ file, find: ' || accounts.countOf(profile) !== record.earlierAccounts', replace: '' }],
    trace: { file: 'http/invitations', claim: 'an invitation never opens an account that got its name later' },
  },
  {
    name: 'namesake-gets-removed-data',
    why: 'Whoever is invited under the name of a removed person gets their private data unasked.',
    patches: [{ file: 'peer/http/auth/former-people.ts', find: 'request.samePerson ||', replace: 'true ||' }],
    trace: { file: 'http/former-people', claim: 'every route that gives out a name asks for samePerson' },
  },
  {
    name: 'invitation-admits-two',
    why: 'Whoever used an invitation first on a separated computer keeps the private data of the invited person.',
    patches: [{ file, find: 'invitation: id, ', replace: '' }],
    trace: { file: 'http/invitations', claim: 'two accounts that got one profile are locked' },
  },
  {
    name: 'joins-unseen-house',
    why: 'A computer joins whichever house the code that it is handed belongs to.',
    patches: [{ file: 'peer/http/auth/join-nearby.ts', find: ' || storeOf(network) !== networkHash', replace: '' }],
    trace: { file: 'http/going-private', claim: 'a computer joins the chosen private one' },
  },
  {
    name: 'join-record-outlives-password',
    why: "An owner's earlier password still fetches the join code.",
    patches: [
      {
        file: 'peer/user-data/accounts/join-records.ts',
        find: 'BINDING_BYTES, passwordHash)',
        replace: 'BINDING_BYTES)',
      },
    ],
    trace: { file: 'http/adding-a-computer', claim: 'a record works on every computer' },
  },
  {
    name: 'brings-songs-of-friend',
    why: "Copies of a friend's songs come along with one person's playlists.",
    patches: [{ file: 'peer/core/networks/migration.ts', find: 'move.withoutSongs ?', replace: 'false ?' }],
    trace: { file: 'core/joining-alone', claim: 'only the named person comes along' },
  },
  {
    name: 'rebuild-invites-without-password',
    why: "Repeating an interrupted rebuild returns invitations without the owner's password.",
    patches: [
      {
        file: 'peer/recovery/disk-data/disk-setup.ts',
        find: ' && (await people.accounts.logIn(login.name, login.password))?.id === earlierOwner.id',
        replace: '',
      },
    ],
    trace: { file: 'recovery/rebuild', claim: "a private house's interrupted rebuild" },
  },
];
