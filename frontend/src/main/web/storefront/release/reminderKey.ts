import { user } from "../../common/user";

/**
 * Returns the storage key under which the browser notes a reminder, so that a release's page can
 * show it without a request.
 */
export const reminderKey = (release: string) => `reminder:${user.get()?.id}:${release}`;
