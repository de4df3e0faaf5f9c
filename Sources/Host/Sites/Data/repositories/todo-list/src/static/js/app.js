const empty = 'No items yet! Add one above!';

fetch('/items')
  .then((answer) => answer.json())
  .then((items) => {
    const names = items.map((item) => item.name);
    document.getElementById('items').textContent = names.join(', ') || empty;
  });
