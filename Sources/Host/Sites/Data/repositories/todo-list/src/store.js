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
