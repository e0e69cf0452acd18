import { Failure } from "../common/Failure";
import type { Problem } from "../common/session";

/** Why a file or a list was refused, with each wrong cell. */
export const FileFailure = ({ of: problem }: { of: Problem | undefined }) => (
  <>
    <Failure of={problem} />
    {problem?.errors && (
      <ul lang="en">
        {problem.errors.map(({ row, field, message }) => (
          <li>
            {row && `${row}, `}
            {field}: {message}
          </li>
        ))}
      </ul>
    )}
  </>
);
