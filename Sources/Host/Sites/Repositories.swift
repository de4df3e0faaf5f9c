extension Sites {
  /// The repositories that `git clone` finds: small programs of kubestep's own under the addresses that tutorials name.
  package static let repositories = shelf.map { "https://github.com/\($0.name).git" }

  private static let shelf: [(name: String, files: [(path: String, text: String)])] = [
    ("docker/getting-started-app", todoList), ("docker/docker-nodejs-sample", todoList),
    ("dockersamples/linux_tweet_app", tweetPage),
  ]

  /// The files of a repository by path; nil where the model has none such.
  package static func repository(_ address: String) -> [(path: String, text: String)]? {
    var plain = address[...]
    while plain.hasSuffix("/") { plain.removeLast() }
    if plain.hasSuffix(".git") { plain.removeLast(4) }
    return shelf.first { plain == "https://github.com/" + $0.name }?.files
  }

  /// A page that nginx serves, with another one to put in its place.
  private static let tweetPage: [(path: String, text: String)] = [
    (
      "Dockerfile",
      """
      FROM nginx:latest

      COPY index.html /usr/share/nginx/html

      EXPOSE 80 443

      CMD ["nginx", "-g", "daemon off;"]

      """
    ), ("index.html", page("Hello from a container", color: "blue")),
    ("index-original.html", page("Hello from a container", color: "blue")),
    ("index-new.html", page("Hello from a changed page", color: "orange")),
  ]

  private static func page(_ title: String, color: String) -> String {
    """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <title>\(title)</title>
    </head>
    <body style="background: \(color)">
    <h1>\(title)</h1>
    </body>
    </html>

    """
  }

  /// A to-do list that keeps its items in a file: enough to build, change, and lose without a volume.
  private static let todoList: [(path: String, text: String)] = [
    (
      "README.md",
      """
      # A to-do list

      The application of Docker's workshop in small, written for kubestep: `GET /items`, `POST /items` with `{"name": "..."}`,
      `DELETE /items/ID`. It keeps its items in the file that TODO_DB names (/etc/todos/todo.db).

      """
    ),
    (
      "package.json",
      """
      {
        "name": "getting-started-app",
        "version": "1.0.0",
        "main": "src/index.js",
        "scripts": {
          "start": "node src/index.js",
          "dev": "nodemon src/index.js"
        },
        "dependencies": {
          "express": "^5.1.0",
          "uuid": "^13.0.0"
        },
        "devDependencies": {
          "nodemon": "^3.1.10"
        }
      }

      """
    ), ("yarn.lock", "# yarn lockfile v1\n"),
    ("package-lock.json", "{\n  \"name\": \"getting-started-app\",\n  \"lockfileVersion\": 3\n}\n"),
    (
      "src/index.js",
      """
      const express = require('express');
      const { v4: uuid } = require('uuid');
      const store = require('./store');

      const app = express();
      app.use(express.json());
      app.use(express.static(__dirname + '/static'));

      app.get('/items', (req, res) => res.send(store.all()));

      app.post('/items', (req, res) => {
        const item = { id: uuid(), name: req.body.name, completed: false };
        store.add(item);
        res.send(item);
      });

      app.delete('/items/:id', (req, res) => {
        store.remove(req.params.id);
        res.sendStatus(200);
      });

      app.listen(3000, () => {
        console.log(`Using the database at ${store.file}`);
        console.log('Listening on port 3000');
      });

      """
    ),
    (
      "src/store.js",
      """
      const fs = require('fs');
      const path = require('path');

      const file = process.env.TODO_DB || '/etc/todos/todo.db';

      function all() {
        return fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : [];
      }

      function save(items) {
        fs.mkdirSync(path.dirname(file), { recursive: true });
        fs.writeFileSync(file, JSON.stringify(items));
      }

      module.exports = {
        file,
        all,
        add: (item) => save([...all(), item]),
        remove: (id) => save(all().filter((item) => item.id !== id)),
      };

      """
    ),
    (
      "src/static/index.html",
      """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <title>Todo App</title>
      <script src="js/app.js" defer></script>
      </head>
      <body>
      <h1>Todo App</h1>
      <ul id="items"></ul>
      </body>
      </html>

      """
    ),
    (
      "src/static/js/app.js",
      """
      const empty = 'No items yet! Add one above!';

      fetch('/items')
        .then((answer) => answer.json())
        .then((items) => {
          const names = items.map((item) => item.name);
          document.getElementById('items').textContent = names.join(', ') || empty;
        });

      """
    ),
  ]
}
