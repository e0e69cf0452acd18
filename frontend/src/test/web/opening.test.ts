import { expect, test } from "vitest";

import type { Api } from "../../main/web/common/api";
import type { Loaded } from "../../main/web/common/useLoaded";
import { email } from "../../main/web/console/opening/verdicts";

test.each([
  ["PRODUCTION", "done", "The test email was sent"],
  ["SANDBOX", "toDo", "is in the sandbox"],
  ["UNREADABLE", "toDo", "ses:GetAccount"],
])("a sent test email with an SES account that is %s is %s", (account, state, finding) => {
  const last = { status: "SENT", recipient: "owner@example.com" };
  const data = { provider: "SES", account, last, bounced: false };

  const verdict = email({ data } as Loaded<Api["EmailTest"]>);

  expect(verdict.state).toBe(state);
  expect(verdict.finding).toContain(finding);
});
