export const Alert = ({ message }: { message: string | undefined }) =>
  message ? (
    <p class="notice warning" role="alert">
      {message}
    </p>
  ) : null;
