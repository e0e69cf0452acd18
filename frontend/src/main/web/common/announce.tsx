import { createStore } from "./store";

const words = createStore("");

/** Makes screen readers read out a change that is otherwise only visible. */
export const announce = words.set;

export const Announcements = () => (
  <p class="visually-hidden" role="status">
    {words.use()}
  </p>
);
