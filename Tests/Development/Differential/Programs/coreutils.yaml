# Each runs as a bash script.
base64: echo -n secret | base64; echo c2VjcmV0 | base64 --decode
base64-newline: echo secret | base64; echo -n secret | base64 -w 0
base64-wrap: seq 30 | base64
base64-invalid: echo '***' | base64 -d
random-key: head -c 32 /dev/urandom | base64 | wc -c
random-password: tr -dc A-Za-z0-9 </dev/urandom | head -c 12 | wc -c
zeros: head -c 1K /dev/zero | wc -c
dd: dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; stat -c %s big
checksums: echo -n a | sha256sum; echo -n a | md5sum
check-checksum: echo a >file; sha256sum file >sums; sha256sum --check sums
head-and-tail: seq 5 | head -2; seq 5 | tail -n +4; seq 5 | head -n -4
count: printf 'a b\nc\n' >file; wc -l <file; wc -w file; wc file
cut: echo a:b:c | cut -d":" -f2-; echo abcdef | cut -c 2-3
sort-numbers: printf '10\n9\n100\n' | sort -rn
sort-key: printf 'b 2\na 10\n' | sort -k2,2n
sort-sizes: printf '1G\n20M\n3K\n' | sort -h
sort-versions: printf 'v1.10\nv1.9\n' | sort -V
frequencies: printf 'b\na\nb\n' | sort | uniq -c | sort -nr
translate: echo 'Hello  World' | tr '[:upper:]' '[:lower:]' | tr -s ' ' | tr ' ' '\n'
sequence: seq -s, 1 2 7; seq -w 9 10
paste: printf 'a\nb\n' | paste -sd,
reverse: printf 'a\nb\n' | tac
number-lines: printf 'a\nb\n' | cat -n; printf 'a\r\n' | cat -A
names: basename /app/main.py .py; dirname /app/main.py
tee: echo a | tee file >/dev/null; echo b | tee -a file; cat file
expr: expr 2 + 3; expr 1 - 1
date: date -u -d @0 +%Y-%m-%dT%H:%M:%SZ
environment: env -i A=1 env; printenv NAME; printenv MISSING
timeout: timeout 0.2 sleep 5; echo $?
endless: yes | head -2
folders: mkdir -p a/b; touch a/b/c; cp -r a d; mv d e; find e | sort; rmdir a
modes: touch file; chmod 640 file; stat -c '%a %A' file
links: echo a >file; ln -s file link; readlink link; cat link
grep: printf 'Running\nError\nrunning\n' >pods; grep -ic running pods; grep -vn Run pods; grep -q Pending pods
grep-context: seq 5 | grep -A1 -B1 3; echo 'ip 10.0.0.1' | grep -oE '[0-9.]+'
sed: echo 'image=web:1' >file; sed -i 's/:1/:2/' file; sed -E 's/(.*)=(.*)/\2 \1/' file; seq 3 | sed -n 2p
sed-edit: seq 3 | sed -e '1d' -e '2a after' -e '$i before'
xargs: printf 'a\nb\n' | xargs -I{} echo pod/{}; echo a b c | xargs -n2
tar: mkdir a b; echo hi >a/file; tar czf a.tgz -C a .; tar xzf a.tgz -C b; cat b/file
