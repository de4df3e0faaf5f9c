const http = require("http");

const VERSION = 1;
const greeting = process.env.GREETING || "Hello";

const server = http.createServer((request, response) => {
  response.end(`${greeting} from version ${VERSION}\n`);
});

// Stands in for the slow start of a real application.
console.log("Loading the catalog");
setTimeout(() => {
  server.listen(8080, () => console.log("Listening on port 8080"));
}, 15000);
