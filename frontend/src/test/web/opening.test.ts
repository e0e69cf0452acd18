import { expect, test } from "vitest";

import type { Api } from "../../main/web/common/api";
import { languages } from "../../main/web/common/language";
import type { Loaded } from "../../main/web/common/useLoaded";
import { ageCheck, email, region, seller } from "../../main/web/console/opening/verdicts";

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

test("a test email that failed is explained, and its error is kept apart", () => {
  const lastError = "ConnectException: Connection refused";
  const data = { provider: "SMTP", last: { status: "PENDING", lastError }, bounced: false };

  const verdict = email({ data } as Loaded<Api["EmailTest"]>);

  expect(verdict.finding).toMatch(/^The test email could not be sent\. Check the settings/);
  expect(verdict.error).toBe(lastError);
});

const checklistIn = (country: string, more: Partial<Api["Checklist"]> = {}, adultCheck = "OFF") =>
  ({
    gaps: [],
    settings: {
      region: { country, currency: "EUR", zone: "Europe/Paris" },
      vat: { percent: 20, changes: [] },
      age: { adultCheck },
    },
    ...more,
  }) as Api["Checklist"];

test("Korea's business details are not asked for before the country is set", () => {
  const gaps: Api["Checklist"]["gaps"] = ["SELLER", "REGION"];

  const verdict = seller(checklistIn("KR", { gaps, missingParticulars: ["mailOrderNumber"] }));

  expect(verdict.finding).toBe("This step depends on your country, so set that first.");
});

test("age verification is a step in Korea, and elsewhere only while it is on", () => {
  const agency = { data: { provider: "NONE", state: "NOT_SET_UP" } } as Loaded<
    Api["ProviderStatus"]
  >;

  expect(ageCheck(checklistIn("KR", { gaps: ["AGE_CHECK"] }), agency)?.state).toBe("toDo");
  expect(ageCheck(checklistIn("KR", { gaps: ["REGION", "AGE_CHECK"] }), agency)).toBeUndefined();
  expect(ageCheck(checklistIn("FR"), agency)).toBeUndefined();
  expect(ageCheck(checklistIn("FR", {}, "ORDER"), agency)?.state).toBe("toDo");
});

test("the country's language is proposed unless it is the default", () => {
  const france = checklistIn("FR", { countryLanguage: "fr" });

  languages.splice(0, Infinity, "ko", "en");
  expect(region(france).warning).toContain("The usual language in your country is French.");

  languages.splice(0, Infinity, "fr", "en");
  expect(region(france)).toEqual({
    state: "done",
    finding: "France, EUR, Europe/Paris. Languages: French, English.",
    warning: "",
  });
});
