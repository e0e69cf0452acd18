import { call } from "../common/session";
import { scaled } from "./scaled";

/** Uploads a picture for the settings or a story, and returns its name. */
export async function uploadPicture(file: File, sideMax: number) {
  const body = await scaled(file, sideMax);
  const options = { body, headers: { "Content-Type": body.type } };
  return (await call("POST", "/api/settings/pictures", options)).name;
}
