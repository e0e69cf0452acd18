import { RejectedError, type Problem } from "../../common/session";
import { sha256 } from "../../common/sha256";

/** The browser computes this many hashes at a time, and draws the page in between. */
const AT_ONCE = 1_000;

/** Sends a request, and once more with a proof of work if the shop requires one. */
export async function withProofOfWork(send: (proof?: string) => Promise<unknown>) {
  try {
    await send();
  } catch (error) {
    if (!(error instanceof RejectedError) || !error.problem.challenge) throw error;
    await send(await solve(error.problem.challenge));
  }
}

/** Finds the number that an ALTCHA challenge hides.
 * @returns the payload that the library on the server verifies */
async function solve(challenge: NonNullable<Problem["challenge"]>) {
  for (let first = 0; first <= challenge.maxnumber; first += AT_ONCE) {
    const hashes = Array.from({ length: AT_ONCE }, (_, i) => sha256(challenge.salt + (first + i)));
    const found = (await Promise.all(hashes)).indexOf(challenge.challenge);
    if (found >= 0) return btoa(JSON.stringify({ ...challenge, number: first + found }));
  }
  return undefined;
}
