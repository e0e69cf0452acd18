import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { UnavailableError, get, RejectedError } from "../../common/session";
import { text } from "../text";

const UNKNOWN = "–";

const names = new Map<string, Promise<string>>();

/** A long list fetches one name after the other, so that it does not use up the user's rate
 * limit in one burst. */
let lastRequest: Promise<unknown> = Promise.resolve();

function nameOf(id: string): Promise<string> {
  const name = names.get(id) ?? lastRequest.then(() => load(id));
  if (!names.has(id)) lastRequest = name;
  names.set(id, name);
  return name;
}

async function load(id: string): Promise<string> {
  try {
    return (await retryWhenLimited(() => get(apiPath("/api/users/{id}", { id })))).name;
  } catch (error) {
    if (error instanceof RejectedError && error.problem.status === 404) return text.hasLeft;
    if (!(error instanceof RejectedError || error instanceof UnavailableError)) throw error;
    // The next page that shows this customer retries.
    names.delete(id);
    return UNKNOWN;
  }
}

/** The name of a customer in a row of a list. */
export function CustomerName({
  id,
  unknown = UNKNOWN,
}: {
  id: string | undefined;
  unknown?: string;
}) {
  const [name, setName] = useState(UNKNOWN);
  useEffect(() => void (id && nameOf(id).then(setName)), [id]);
  return <>{name === UNKNOWN ? unknown : name}</>;
}
