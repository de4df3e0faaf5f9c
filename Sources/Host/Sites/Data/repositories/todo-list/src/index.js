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
