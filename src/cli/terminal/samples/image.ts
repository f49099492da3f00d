export const imageYaml = `# Describes your own image. Run "docker push image.yaml" so that Pods can pull it.
image: registry.example.com/team/shop:1.0
ports: [8080]
# How long the program takes to start listening.
startup: 3s
# Idle usage.
cpu: 10m
memory: 32Mi
# The cost of each request, and how many it handles in parallel.
# request: {cpu: 15ms, memory: 256Ki}
# threads: 1
# Responses by path. "*" matches all other paths.
responses:
  /: Welcome to the shop
  /health: ok
# Services that it calls before responding. If a call fails, so does the request.
calls:
  /checkout: http://payment:8080/pay
# Makes the image private: Pods need these credentials in imagePullSecrets.
# login: {username: ann, password: secret}
# For HTML, status codes, databases and counters, add routes, dependencies and counters.
# routes: {/hello: {html: "<h1>Hello from \${hostname}</h1>"}}
`;
