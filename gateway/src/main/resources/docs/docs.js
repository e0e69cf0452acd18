// Swagger UI groups operations by their tags, which name the classes of generated clients. So each
// tag is replaced with its task from x-tagGroups, and calls go to the shop that serves this page.
function byTask(api) {
  const tasks = api["x-tagGroups"];
  for (const path of [...Object.values(api.paths), ...Object.values(api.webhooks)]) {
    for (const operation of Object.values(path)) {
      operation.tags = [tasks.find((task) => task.tags.includes(operation.tags[0])).name];
    }
  }
  return { ...api, tags: tasks.map(({ name }) => ({ name })), servers: [{ url: location.origin }] };
}

const wrapActions = { updateJsonSpec: (update) => (api) => update(byTask(api)) };

SwaggerUIBundle({
  url: "openapi.yaml",
  dom_id: "#swagger-ui",
  deepLinking: true,
  docExpansion: "none",
  defaultModelsExpandDepth: 0,
  // The validator's badge would be loaded from elsewhere.
  validatorUrl: null,
  plugins: [{ statePlugins: { spec: { wrapActions } } }],
});
