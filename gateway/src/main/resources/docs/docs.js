const roleBoxes = [...document.querySelectorAll("#roles input")];
const summary = document.querySelector("#roles output");
const chosenRoles = () => roleBoxes.filter((box) => box.checked).map((box) => box.value);
const operationsOf = (paths) => Object.values(paths).flatMap(Object.values);

// Keeps the operations that one of the roles allows. Public ones have no x-roles.
function pathsFor(roles, paths) {
  const isAllowed = ([, operation]) => operation["x-roles"]?.some((role) => roles.includes(role));
  return Object.fromEntries(
    Object.entries(paths)
      .map(([path, methods]) => [path, Object.entries(methods).filter(isAllowed)])
      .filter(([, allowed]) => allowed.length > 0)
      .map(([path, allowed]) => [path, Object.fromEntries(allowed)]),
  );
}

// Swagger UI groups operations by their tags, which name the classes of generated clients. So each
// tag is replaced with its task from x-tagGroups, and calls go to the shop that serves this page.
function byTask(api) {
  const tasks = api["x-tagGroups"];
  const operations = [...operationsOf(api.paths), ...operationsOf(api.webhooks)];
  for (const operation of operations) {
    operation.tags = [tasks.find((task) => task.tags.includes(operation.tags[0])).name];
  }
  const tags = tasks
    .filter(({ name }) => operations.some((operation) => operation.tags[0] === name))
    .map(({ name }) => ({ name }));
  return { ...api, tags, servers: [{ url: location.origin }] };
}

let wholeApi;

const wrapActions = {
  updateJsonSpec: (update) => (api) => {
    wholeApi = api;
    const roles = chosenRoles();
    const paths = roles.length > 0 ? pathsFor(roles, api.paths) : api.paths;
    const total = operationsOf(api.paths).length;
    summary.value =
      roles.length > 0
        ? `${operationsOf(paths).length} of ${total} operations; public ones are hidden`
        : `All ${total} operations`;
    return update(byTask(structuredClone({ ...api, paths })));
  },
};

// The roles are in the address, so that a filtered page can be shared: /docs/?role=CELLAR.
const linkedRoles = new URLSearchParams(location.search).getAll("role");
roleBoxes.forEach((box) => (box.checked = linkedRoles.includes(box.value)));

const ui = SwaggerUIBundle({
  url: "openapi.yaml",
  dom_id: "#swagger-ui",
  deepLinking: true,
  docExpansion: "none",
  defaultModelsExpandDepth: 0,
  // The validator's badge would be loaded from elsewhere.
  validatorUrl: null,
  plugins: [{ statePlugins: { spec: { wrapActions } } }],
});

document.querySelector("#roles").addEventListener("change", () => {
  const address = new URL(location.href);
  address.search = new URLSearchParams(chosenRoles().map((role) => ["role", role]));
  history.replaceState(null, "", address);
  if (wholeApi) ui.specActions.updateJsonSpec(wholeApi);
});
