/** The part of Luxon that the console uses. Its own types are not published as a WebJar. */
declare module "luxon" {
  export class DateTime {
    static fromISO(text: string, options: { zone: string }): DateTime;
    getPossibleOffsets(): DateTime[];
    toISO(): string;
    toMillis(): number;
  }
}
