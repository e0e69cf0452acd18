import { Failure } from "./Failure";
import { logOut } from "./user";
import { useAction } from "./useAction";

type Props = { label: string; class: string; next: string };

/** Ends the login and opens the page `next`. If that fails, the user is still logged in. */
export function LogOutButton({ label, class: look, next }: Props) {
  const { isBusy, problem, run } = useAction();
  return (
    <>
      <button
        class={look}
        type="button"
        aria-disabled={isBusy}
        onClick={() => void run(() => logOut(next))}
      >
        {label}
      </button>
      <Failure of={problem} />
    </>
  );
}
