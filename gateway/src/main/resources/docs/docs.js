// Shows each service's document, chosen in the bar at the top.
fetch("services.json")
  .then((answer) => answer.json())
  .then((documents) => {
    SwaggerUIBundle({
      urls: documents,
      dom_id: "#swagger-ui",
      deepLinking: true,
      // The validator's badge would be loaded from elsewhere.
      validatorUrl: null,
      presets: [SwaggerUIBundle.presets.apis, SwaggerUIStandalonePreset],
      // Swagger's logo has an inline style, which the page's Content-Security-Policy forbids.
      plugins: [{ components: { Logo: () => "HTTP API" } }],
      layout: "StandaloneLayout",
    });
  });
