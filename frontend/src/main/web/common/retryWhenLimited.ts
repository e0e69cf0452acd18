import { RejectedError } from "./session";

/** Retries the request after 429, when its `Retry-After` has passed. */
export async function retryWhenLimited<T>(action: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (!(error instanceof RejectedError && error.problem.status === 429)) throw error;
      const wait = 1000 * (error.problem.retryAfter ?? 1);
      await new Promise((resolve) => setTimeout(resolve, wait));
    }
  }
}
