/**
 * Draws a count as tally marks, where a mark stands for one bottle or for five seconds. It draws
 * nothing if there would be too many marks.
 */
export function Tally(props: { count: number; of?: number; ticks?: boolean }) {
  const of = props.of ?? props.count;
  if (of < 1 || of > 150) return null;
  return (
    <span
      class={props.ticks ? "tally ticks wide" : "tally wide"}
      style={{ "--count": props.count, "--of": of }}
      aria-hidden="true"
    />
  );
}
