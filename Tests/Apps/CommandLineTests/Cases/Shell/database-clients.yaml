- id: postgres-logins
  source: https://www.postgresql.org/docs/17/client-authentication-problems.html
  world: single
  steps:
  - docker run -d --name db -e POSTGRES_USER=ann -e POSTGRES_PASSWORD=lime -e POSTGRES_DB=shop postgres:17
  - {run: docker exec -it db psql -U bob, exit: 2, err: 'on socket .* role "bob" does not exist', lacks: help}
  - {run: docker exec -it db psql -U ann, exit: 2, err: database "ann" does not exist}
  - {run: docker exec db sh -c 'psql -h $(hostname -i) -U ann shop', exit: 2, err: no password supplied}
  - {run: docker exec -e PGPASSWORD=lemon db sh -c 'psql -h $(hostname -i) -U ann shop', exit: 2, err: password authentication failed}
  - {run: docker exec db psql -U ann -l, out: shop}
  - {run: docker exec db pg_isready, out: accepting connections}
  - {run: docker logs db, err: ['FATAL:  role "root"', 'FATAL:  database "ann"', 'FATAL:  password authentication failed']}
- id: mysql-privileges
  source: https://github.com/docker-library/mysql (docker-entrypoint.sh)
  world: single
  steps:
  - docker run -d --name db -e MARIADB_ROOT_PASSWORD=lime -e MARIADB_USER=ann -e MARIADB_PASSWORD=kiwi -e MARIADB_DATABASE=shop mariadb:11
  - {run: docker exec db mariadb -uann -pkiwi shop -e 'create table t (n int); show tables', out: ^t$}
  - {run: docker exec db mariadb -uann -pkiwi -e 'show databases', notes: privileges}
- id: redis-clients
  source: https://github.com/redis/node-redis/blob/master/docs/v3-to-v4.md and redis-py's decode_responses
  world: single
  files:
    old.js: |
      const client = require('redis').createClient(6379, 'cache');
      client.set('tree', 'oak');
      client.get('tree', (error, tree) => console.log('got ' + tree));
    new.js: |
      const client = require('redis').createClient(process.env.FLAT ? {host: 'cache'} : {socket: {host: 'cache'}});
      async function main() {
        if (!process.env.CLOSED) await client.connect();
        console.log(await client.get('tree'));
      }
      main();
    read.py: |
      import redis
      raw = redis.Redis(host="cache").get("tree")
      print(raw, raw.decode(), raw == b"oak", redis.Redis("cache", decode_responses=True).get("tree"))
      print(redis.Redis("cache").keys())
  steps:
  - docker network create net && docker run -d --name cache --network net redis:7
  - docker run -dt --name js --network net -w /app node:22 && for f in old.js new.js; do docker cp $f js:/app; done
  - {run: docker exec js sh -c 'npm install redis@3 && node old.js', out: ^got oak$}
  - {run: docker exec js sh -c 'npm install redis@4 && node new.js', out: ^oak$}
  - {run: docker exec -e FLAT=1 js node new.js, exit: 1, err: 'ECONNREFUSED 127\.0\.0\.1:6379'}
  - {run: docker exec -e CLOSED=1 js node new.js, exit: 1, err: The client is closed}
  - {run: "docker run -i --network net python:3.12 sh -c 'pip install redis && python' < read.py", out: "^b'oak' oak True oak\n.b'tree'.$"}

- id: mset-clears-expiry
  source: redis/redis, msetGenericCommand in src/t_string.c
  world: docker
  steps:
  - docker run -d --name cache redis:7
  - docker exec cache redis-cli set a 1 ex 100
  - docker exec cache redis-cli mset a 2
  - {run: docker exec cache redis-cli ttl a, out: '-1$'}

- id: a-table-is-in-one-database
  source: https://www.postgresql.org/docs/current/manage-ag-overview.html
  world: single
  steps:
  - docker run -d --name db -e POSTGRES_PASSWORD=pw -e POSTGRES_DB=shop postgres:16
  - docker exec db psql -U postgres -d shop -c 'create table items (id int)'
  - docker exec db psql -U postgres -c 'create table notes (id int)'
  - {run: "docker exec db psql -U postgres -c 'select * from items'", exit: 1, err: does not exist}
  - {run: why, out: 'database\s+shop'}
  - docker restart db
  - {run: "docker exec db psql -U postgres -d shop -c '\\dt'", out: items, lacks: notes}
  - {run: "docker exec db psql -U postgres -c '\\dt'", out: notes, lacks: items}
  - {run: "docker exec db psql -U postgres -c '\\l'", out: [shop, template0]}
