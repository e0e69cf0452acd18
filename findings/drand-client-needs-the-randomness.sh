#!/usr/bin/env bash
# drand's JavaScript client, npm package drand-client 1.4.2.
#
# Expected: verifyBeacon, for which the package has a declaration file, checks a stored round. The round's
#           number and signature are enough, because the randomness is the hash of the signature.
# Seen:     the function is not exported, so a stored round has to go through fetchBeacon with a client of
#           one's own. A true round without `randomness` fails there with a TypeError about a Buffer.
#
# Needs Node.js and npm. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

npm install --silent --ignore-scripts --prefix . drand-client@1.4.2

cat >check.mjs <<'END'
import * as drand from "drand-client";

const { publicKey } = drand.quicknetClient().options.chainVerificationParams;
const chain = () => ({ info: async () => ({ public_key: publicKey, schemeID: "bls-unchained-g1-rfc9380" }) });
const check = (round) =>
  drand.fetchBeacon({ options: {}, chain, get: async () => round }, 1000).then(() => "valid", (error) => error.name);

const signature = "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";
const randomness = "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd";
const round = { round: 1000, signature };
console.log(typeof drand.verifyBeacon, await check({ ...round, randomness }), await check(round));
END
seen=$(node check.mjs)
echo "verifyBeacon, a round with randomness, without it: $seen (seen: undefined valid TypeError)"
[ "$seen" = "undefined valid TypeError" ]
