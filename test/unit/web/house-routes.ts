// Which routes the web app may send to another computer. The compiler makes these checks, so a fault fails `npm run types`.
import t from 'tap';
import type { HouseRoute, JsonRoute } from '../../../lib/api/request.ts';

type MayFailOver<Name extends JsonRoute> = Name extends HouseRoute ? true : false;

t.test("an owner's or a computer's route only fails over if it declares `anyComputer`", async (t) => {
  t.notOk(false satisfies MayFailOver<'POST /api/network/join' | 'POST /api/leave' | 'GET /api/folders'>);
  t.ok(true satisfies MayFailOver<'POST /api/invitations'>);
  t.ok(true satisfies MayFailOver<'GET /api/scans'>);
  t.ok(true satisfies MayFailOver<'POST /api/scans/first'>);
});
