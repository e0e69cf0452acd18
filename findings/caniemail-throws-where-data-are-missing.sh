#!/usr/bin/env bash
# The linter for HTML mails that uses the data of caniemail.com: npm package caniemail 1.0.5.
#
# Expected: valid CSS gives a list of the mail programs that do not support it. A program that was
#           never tested with a property is left out, or gets a warning.
# Seen:     the whole check ends with a RangeError, here for the standard property overflow-wrap,
#           which has no data for Thunderbird. The findings for the other programs are lost with it.
#
# Needs Node.js and npm. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

npm install --silent --ignore-scripts --prefix . caniemail@1.0.5

cat >finding.mjs <<'JS'
import { caniemail } from "caniemail";
const html = '<p style="overflow-wrap: anywhere">Your receipt</p>';
for (const clients of [["gmail.desktop-webmail"], ["gmail.desktop-webmail", "thunderbird.macos"]]) {
  try {
    caniemail({ clients, html });
    console.log(`${clients}: checked`);
  } catch (error) {
    console.log(`${clients}: ${error}`);
  }
}
JS

seen=$(node finding.mjs)
echo "$seen"
[ "$seen" = 'gmail.desktop-webmail: checked
gmail.desktop-webmail,thunderbird.macos: RangeError: Feature "overflow-wrap" not found on "thunderbird.macos".' ]
