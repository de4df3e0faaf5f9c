extension RealOptions {
  /// The options that `--help` lists on Debian 12, in BusyBox 1.35 and in crictl 1.32.
  static let table: [String: RealOptions] = [
    "addgroup": RealOptions(
      "hv", busybox: "Sg",
      "allow-all-names allow-bad-names conf debug firstgid force-badname gid lastgid quiet system"),
    "adduser": RealOptions(
      "hv", busybox: "DGHSghksu",
      """
      add-extra-groups allow-all-names allow-bad-names comment conf debug disabled-login
      disabled-password firstgid firstuid force-badname gecos gid group home ingroup lastgid lastuid
      no-create-home quiet shell system uid
      """),
    "awk": RealOptions(
      "FWfv", busybox: nil,
      "assign=v field-separator=F file=f posix"),
    "base64": RealOptions(
      "diw", busybox: "dw",
      "decode=d ignore-garbage=i wrap=w"),
    "basename": RealOptions(
      "asz", busybox: "as",
      "multiple=a suffix=s zero=z"),
    "cat": RealOptions(
      "AETbenstuv", busybox: "Abentv",
      """
      number=n number-nonblank=b show-all=A show-ends=E show-nonprinting=v show-tabs=T
      squeeze-blank=s
      """),
    "chgrp": RealOptions(
      "HLPRcfhv", busybox: "HLPRcfhv",
      """
      changes=c dereference no-dereference=h no-preserve-root preserve-root quiet=f recursive=R
      reference silent=f verbose=v
      """),
    "chmod": RealOptions(
      "Rcfv", busybox: "Rcfv",
      """
      changes=c no-preserve-root preserve-root quiet=f recursive=R reference silent=f verbose=v
      """),
    "chown": RealOptions(
      "HLPRcfhv", busybox: "HLPRcfhv",
      """
      changes=c dereference from no-dereference=h no-preserve-root preserve-root quiet=f
      recursive=R reference silent=f verbose=v
      """),
    "cmp": RealOptions(
      "bilnsv", busybox: "lns",
      "bytes=n ignore-initial=i print-bytes=b quiet=s silent=s verbose=l"),
    "column": RealOptions(
      "EHJLNORTVWcdehilnoprstx", busybox: nil,
      """
      fillrows=x json=J keep-empty-lines=L output-separator=o output-width=c separator=s table=t
      table-columns=N table-columns-limit=l table-header-repeat=e table-hide=H table-name=n
      table-noextreme=E table-noheadings=d table-order=O table-right=R table-truncate=T
      table-wrap=W tree=r tree-id=i tree-parent=p
      """),
    "cp": RealOptions(
      "HLPRSTZabdfilnprstuvx", busybox: "HLPRTadfilnprstu",
      """
      archive=a attributes-only backup context copy-contents dereference=L force=f interactive=i
      link=l no-clobber=n no-dereference=P no-preserve no-target-directory=T one-file-system=x
      parents preserve recursive=R reflink remove-destination sparse strip-trailing-slashes
      suffix=S symbolic-link=s target-directory=t update=u verbose=v
      """),
    "crictl inspect": RealOptions(
      "almnopqs", busybox: nil,
      """
      all=a image label last=n latest=l name namespace output=o pod=p quiet=q state=s template
      """),
    "crictl logs": RealOptions(
      "fprst", busybox: nil,
      "follow=f limit-bytes previous=p reopen=r since stream=s tail timestamps=t"),
    "crictl pods": RealOptions(
      "lnoqsv", busybox: nil,
      "id label last latest=l name namespace no-trunc output=o quiet=q state=s verbose=v"),
    "crictl ps": RealOptions(
      "almnopqrsv", busybox: nil,
      """
      all=a id image label last=n latest=l name namespace no-trunc output=o pod quiet=q
      resolve-image-path=r state=s verbose=v
      """),
    "cut": RealOptions(
      "Mbcdfnsz", busybox: "DFObcdfns",
      """
      bytes=b characters=c complement delimiter=d fields=f only-delimited=s output-delimiter
      zero-terminated=z
      """),
    "date": RealOptions(
      "IRdfrsu", busybox: "DIRdrsu",
      """
      date=d debug file=f iso-8601=I reference=r resolution rfc-3339 rfc-email=R set=s universal=u
      utc=u
      """),
    "df": RealOptions(
      "BHPTahikltvx", busybox: "BPTahikmt",
      """
      all=a block-size=B exclude-type=x human-readable=h inodes=i local=l no-sync output
      portability=P print-type=T si=H sync total type=t
      """),
    "diff": RealOptions(
      "BCDEFINSTUWXZabcdeilnpqrstuvwxy", busybox: "BLNSTUabdiqrstw",
      """
      brief=q color context=c ed=e exclude=x exclude-from=X expand-tabs=t from-file horizon-lines
      ifdef=D ignore-all-space=w ignore-blank-lines=B ignore-case=i ignore-file-name-case
      ignore-matching-lines=I ignore-space-change=b ignore-tab-expansion=E ignore-trailing-space=Z
      initial-tab=T label left-column line-format minimal=d new-file=N no-dereference
      no-ignore-file-name-case normal paginate=l palette rcs=n recursive=r
      report-identical-files=s show-c-function=p show-function-line=F side-by-side=y
      speed-large-files starting-file=S strip-trailing-cr suppress-blank-empty
      suppress-common-lines tabsize text=a to-file unidirectional-new-file unified=u width=W
      """),
    "du": RealOptions(
      "0BDHLPSXabcdhklmstx", busybox: "HLabcdhklmsx",
      """
      all=a apparent-size block-size=B bytes=b count-links=l dereference=L dereference-args=D
      exclude exclude-from=X files0-from human-readable=h inodes max-depth=d no-dereference=P
      null=0 one-file-system=x separate-dirs=S si summarize=s threshold=t time time-style total=c
      """),
    "env": RealOptions(
      "0CSiuv", busybox: "0iu",
      """
      block-signal chdir=C debug=v default-signal ignore-environment=i ignore-signal
      list-signal-handling null=0 split-string=S unset=u
      """),
    "fallocate": RealOptions(
      "Vcdhilnopvxz", busybox: "lo",
      """
      collapse-range=c dig-holes=d insert-range=i keep-size=n length=l offset=o posix=x
      punch-hole=p verbose=v zero-range=z
      """),
    "free": RealOptions(
      "Vbcghklmstvw", busybox: "bghkm",
      """
      bytes=b committed=v count=c gibi=g giga human=h kibi=k kilo lohi=l mebi=m mega pebi peta
      seconds=s si tebi tera total=t wide=w
      """),
    "git clone": RealOptions(
      "46bcjlnoqsuv", busybox: nil,
      "bare branch=b config=c filter mirror no-checkout=n no-tags origin=o progress quiet=q sparse verbose=v"
    ),
    "grep": RealOptions(
      "ABCDEFGHILPRTUVZabcdefhilmnoqrsvwxyz", busybox: "ABCEFHILRacefhilmnoqrsvwxz",
      """
      after-context=A basic-regexp=G before-context=B binary=U binary-files byte-offset=b color
      colour context=C count=c dereference-recursive=R devices=D directories=d exclude exclude-dir
      exclude-from extended-regexp=E file=f files-with-matches=l files-without-match=L
      fixed-strings=F group-separator ignore-case=i include initial-tab=T invert-match=v label
      line-buffered line-number=n line-regexp=x max-count=m no-filename=h no-group-separator
      no-ignore-case no-messages=s null=Z null-data only-matching=o perl-regexp=P quiet=q
      recursive=r regexp=e silent=q text=a with-filename=H word-regexp=w
      """),
    "groupadd": RealOptions(
      "KPRUfghopr", busybox: nil,
      "force=f gid=g key=K non-unique=o password=p prefix=P root=R system=r users=U"),
    "gzip": RealOptions(
      "123456789LNSVcdfhklnqrtv", busybox: "cdfkt",
      """
      best=9 decompress=d fast=1 force=f keep=k license=L list=l name=N no-name=n quiet=q
      recursive=r rsyncable stdout=c suffix=S synchronous test=t verbose=v
      """),
    "head": RealOptions(
      "cnqvz", busybox: "cnqv",
      "bytes=c lines=n quiet=q silent=q verbose=v zero-terminated=z"),
    "hexdump": RealOptions(
      "CLVbcdefhnosvx", busybox: "Cbcdefnosvx",
      """
      canonical=C color=L format=e format-file=f length=n no-squeezing=v one-byte-char=c
      one-byte-octal=b skip=s two-bytes-decimal=d two-bytes-hex=x two-bytes-octal=o
      """),
    "hostname": RealOptions(
      "AFIabdfisy", busybox: "Fdfis",
      """
      alias=a all-fqdns=A all-ip-addresses=I boot=b domain=d file=F fqdn=f ip-address=i long=f
      nis=y short=s yp=y
      """),
    "id": RealOptions(
      "GZagnruz", busybox: "Ggnru",
      "context=Z group=g groups=G name=n real=r user=u zero=z"),
    "journalctl": RealOptions(
      "DFMNSUabcefghkmnopqrtux", busybox: nil,
      """
      after-cursor all=a boot=b case-sensitive catalog=x cursor=c cursor-file directory=D
      disk-usage dmesg=k dump-catalog facility field=F fields=N file flush follow=f force grep=g
      header identifier=t image interval lines=n list-boots list-catalog machine=M merge=m
      namespace no-full no-hostname no-pager no-tail output=o output-fields pager-end=e priority=p
      quiet=q relinquish-var reverse=r root rotate setup-keys show-cursor since=S
      smart-relinquish-var sync system unit=u until=U update-catalog user user-unit utc
      vacuum-files vacuum-size vacuum-time verify verify-key
      """),
    "jq": RealOptions(
      "CLMRSacefhjnrs", busybox: nil,
      """
      arg argjson args ascii-output=a from-file=f jsonargs raw-input=R rawfile seq slurpfile
      stream tab unbuffered
      """),
    "killall": RealOptions(
      "IVZegilnoqrsuvwy", busybox: "lq",
      """
      context=Z exact=e ignore-case=I interactive=i list=l ns=n older-than=o process-group=g
      quiet=q regexp=r signal=s user=u verbose=v wait=w younger-than=y
      """),
    "ln": RealOptions(
      "FLPSTbdfinrstv", busybox: "STbfnstv",
      """
      backup directory=d force=f interactive=i logical=L no-dereference=n no-target-directory=T
      physical=P relative=r suffix=S symbolic=s target-directory=t verbose=v
      """),
    "ls": RealOptions(
      "1ABCDFGHILNQRSTUXZabcdfghiklmnopqrstuvwx", busybox: "1ACFHLRSXacdghiklnprstuvwx",
      """
      all=a almost-all=A author block-size classify=F color context=Z dereference=L
      dereference-command-line=H dereference-command-line-symlink-to-dir directory=d dired=D
      escape=b file-type format full-time group-directories-first hide hide-control-chars=q
      human-readable=h hyperlink ignore=I ignore-backups=B indicator-style inode=i kibibytes=k
      literal=N no-group=G numeric-uid-gid=n quote-name=Q quoting-style recursive=R reverse=r
      show-control-chars si size=s sort tabsize=T time time-style width=w zero
      """),
    "lsblk": RealOptions(
      "ADEIJMOPSTVabdefhilmnoprstwxyz", busybox: nil,
      """
      all=a ascii=i bytes=b dedup=E discard=D exclude=e fs=f include=I inverse=s json=J list=l
      merge=M nodeps=d noempty=A noheadings=n output=o output-all=O pairs=P paths=p perms=m raw=r
      scsi=S shell=y sort=x sysroot topology=t tree=T width=w zoned=z
      """),
    "lsns": RealOptions(
      "JTVWhlnoprtu", busybox: nil,
      """
      json=J list=l noheadings=n notruncate=u nowrap=W output=o output-all raw=r task=p tree=T
      type=t
      """),
    "md5sum": RealOptions(
      "bctwz", busybox: "csw",
      "binary=b check=c ignore-missing quiet status strict tag text=t warn=w zero=z"),
    "mkdir": RealOptions(
      "Zmpv", busybox: "mp",
      "context mode=m parents=p verbose=v"),
    "mktemp": RealOptions(
      "dpqtu", busybox: "dpqtu",
      "directory=d dry-run=u quiet=q suffix tmpdir=p"),
    "modprobe": RealOptions(
      "CDRSabcdfinqrsv", busybox: nil,
      """
      all=a dry-run=n first-time force=f quiet=q remove=r show-depends=D showconfig=c verbose=v
      """),
    "mount": RealOptions(
      "BFLMNORTUVacfhilmnortvw", busybox: "OTafiort",
      """
      all=a bind=B fake=f fork=F fstab=T internal-only=i label=L make-private make-rprivate
      make-rshared make-rslave make-runbindable make-shared make-slave make-unbindable mkdir=m
      move=M namespace=N no-canonicalize=c no-mtab=n options=o options-mode options-source
      options-source-force rbind=R read-only=r read-write=w rw=w show-labels=l source target
      target-prefix test-opts=O types=t uuid=U verbose=v
      """),
    "mv": RealOptions(
      "STZbfintuv", busybox: "Tfint",
      """
      backup context=Z force=f interactive=i no-clobber=n no-target-directory=T
      strip-trailing-slashes suffix=S target-directory=t update=u verbose=v
      """),
    "nl": RealOptions(
      "bdfhilnpsvw", busybox: "bisvw",
      """
      body-numbering=b footer-numbering=f header-numbering=h join-blank-lines=l line-increment=i
      no-renumber=p number-format=n number-separator=s number-width=w section-delimiter=d
      starting-line-number=v
      """),
    "nproc": RealOptions(
      "", busybox: "",
      "all ignore"),
    "nsenter": RealOptions(
      "CFGSTUVWZahimnprtuw", busybox: "FGSUimnprtuw",
      """
      all=a cgroup=C follow-context=Z ipc=i mount=m net=n no-fork=F pid=p preserve-credentials
      root=r setgid=G setuid=S target=t time=T user=U uts=u wd=w wdns=W
      """),
    "paste": RealOptions(
      "dsz", busybox: "ds",
      "delimiters=d serial=s zero-terminated=z"),
    "pgrep": RealOptions(
      "AFGLOPUVacdfghilnorstuvwx", busybox: nil,
      """
      cgroup count=c delimiter=d euid=u exact=x full=f group=G ignore-ancestors=A ignore-case=i
      inverse=v lightweight=w list-full=a list-name=l logpidfile=L newest=n ns nslist older=O
      oldest=o parent=P pgroup=g pidfile=F runstates=r session=s terminal=t uid=U
      """),
    "pidof": RealOptions(
      "Scdnoqswxz", busybox: nil,
      ""),
    "pkill": RealOptions(
      "AFGLOPUVcefghinoqrstux", busybox: "Pefilnosvx",
      """
      cgroup count=c echo=e euid=u exact=x full=f group=G ignore-ancestors=A ignore-case=i
      logpidfile=L newest=n ns nslist older=O oldest=o parent=P pgroup=g pidfile=F queue=q
      runstates=r session=s signal terminal=t uid=U
      """),
    "ps": RealOptions(
      "ACFGHLMNOPTUVXacdefgjklmnopqrstuvwxy", busybox: nil,
      """
      cols columns context deselect format group headers lines no-headers pid ppid quick-pid rows
      sid tty user width
      """),
    "pstree": RealOptions(
      "ACGHNSTUVZacghlnpstu", busybox: nil,
      """
      arguments=a ascii=A color=C compact-not=c hide-threads=T highlight-all=h highlight-pid=H
      long=l ns-changes=S ns-sort=N numeric-sort=n security-context=Z show-parents=s show-pgids=g
      show-pids=p thread-names=t uid-changes=u unicode=U vt100=G
      """),
    "read": RealOptions(
      "Nadeinprstu", busybox: nil,
      ""),
    "readlink": RealOptions(
      "efmnqsvz", busybox: "fnv",
      """
      canonicalize=f canonicalize-existing=e canonicalize-missing=m no-newline=n quiet=q silent=s
      verbose=v zero=z
      """),
    "realpath": RealOptions(
      "LPemqsz", busybox: "",
      """
      canonicalize-existing=e canonicalize-missing=m logical=L no-symlinks=s physical=P quiet=q
      relative-base relative-to strip=s zero=z
      """),
    "rm": RealOptions(
      "IRdfirv", busybox: "Rfir",
      """
      dir=d force=f interactive no-preserve-root one-file-system preserve-root recursive=r
      verbose=v
      """),
    "rmdir": RealOptions(
      "pv", busybox: "p",
      "ignore-fail-on-non-empty parents=p verbose=v"),
    "scp": RealOptions(
      "346ABCDFJOPRSTXcilopqrsv", busybox: nil,
      ""),
    "sed": RealOptions(
      "Eefilnrsuz", busybox: "Eefinrz",
      """
      debug expression=e file=f follow-symlinks in-place=i line-length=l null-data=z posix quiet=n
      regexp-extended=E sandbox separate=s silent=n unbuffered=u
      """),
    "seq": RealOptions(
      "fsw", busybox: "sw",
      "equal-width=w format=f separator=s"),
    "shuf": RealOptions(
      "einorz", busybox: "einoz",
      "echo=e head-count=n input-range=i output=o random-source repeat=r zero-terminated=z"),
    "sort": RealOptions(
      "CMRSTVbcdfghikmnorstuz", busybox: "MVbcdfgiknorstuz",
      """
      batch-size buffer-size=S check=c compress-program debug dictionary-order=d field-separator=t
      files0-from general-numeric-sort=g human-numeric-sort=h ignore-case=f
      ignore-leading-blanks=b ignore-nonprinting=i key=k merge=m month-sort=M numeric-sort=n
      output=o parallel random-sort=R random-source reverse=r sort stable=s temporary-directory=T
      unique=u version-sort=V zero-terminated=z
      """),
    "split": RealOptions(
      "Cabdelntux", busybox: nil,
      """
      additional-suffix bytes=b elide-empty-files=e filter hex-suffixes line-bytes=C lines=l
      number=n numeric-suffixes separator=t suffix-length=a unbuffered=u verbose
      """),
    "ssh-keygen": RealOptions(
      "ABCDEFGHIKLMNOPQRTUVXYZabcefghiklmnopqrstuvwyz", busybox: nil,
      ""),
    "stat": RealOptions(
      "Lcft", busybox: "Lcflt",
      "cached dereference=L file-system=f format=c printf terse=t"),
    "su": RealOptions(
      "GPVcfghlmpsw", busybox: nil,
      """
      command=c fast=f group=g login=l preserve-environment=m pty=P session-command shell=s
      supp-group=G whitelist-environment=w
      """),
    "swapoff": RealOptions(
      "LUVahv", busybox: "a",
      "all=a verbose=v"),
    "swapon": RealOptions(
      "LUVadefhopsv", busybox: "ade",
      """
      all=a bytes discard=d fixpgsz=f ifexists=e noheadings options=o priority=p raw show
      summary=s verbose=v
      """),
    "systemctl": RealOptions(
      "HMPTafhilnopqrst", busybox: nil,
      """
      all=a boot-loader-entry boot-loader-menu check-inhibitors dry-run failed firmware-setup
      force=f full=l global host=H image job-mode kill-whom legend lines=n machine=M marked mkdir
      no-ask-password no-block no-pager no-reload no-wall now output=o plain preset-mode
      property=p quiet=q read-only recursive=r reverse root runtime show-transaction=T show-types
      signal=s state system timestamp type=t user value wait what with-dependencies
      """),
    "tac": RealOptions(
      "brs", busybox: "",
      "before=b regex=r separator=s"),
    "tail": RealOptions(
      "Fcfnqsvz", busybox: "Fcfnqsv",
      """
      bytes=c follow=f lines=n max-unchanged-stats pid quiet=q retry silent=q sleep-interval=s
      verbose=v zero-terminated=z
      """),
    "tar": RealOptions(
      "ABCFGHIJKLMNOPRSTUVWXZabcdfghijklmnoprstuvwxz", busybox: "CJOTXZacfhjkmotvxz",
      """
      absolute-names=P acls add-file after-date=N anchored append=r atime-preserve auto-compress=a
      backup block-number=R blocking-factor=b bzip2=j catenate=A check-device check-links=l
      checkpoint checkpoint-action clamp-mtime compare=d compress=Z concatenate=A confirmation=w
      create=c delay-directory-restore delete dereference=h diff=d directory=C exclude
      exclude-backups exclude-caches exclude-caches-all exclude-caches-under exclude-from=X
      exclude-ignore exclude-ignore-recursive exclude-tag exclude-tag-all exclude-tag-under
      exclude-vcs exclude-vcs-ignores extract=x file=f files-from=T force-local format=H full-time
      get=x group group-map gunzip=z gzip=z hard-dereference hole-detection ignore-case
      ignore-command-error ignore-failed-read ignore-zeros=i incremental=G index-file
      info-script=F interactive=w keep-directory-symlink keep-newer-files keep-old-files=k label=V
      level list=t listed-incremental=g lzip lzma lzop mode mtime multi-volume=M
      new-volume-script=F newer=N newer-mtime no-acls no-anchored no-auto-compress no-check-device
      no-delay-directory-restore no-ignore-case no-ignore-command-error no-null no-overwrite-dir
      no-quote-chars no-recursion no-same-owner no-same-permissions no-seek no-selinux no-unquote
      no-verbatim-files-from=T no-wildcards no-wildcards-match-slash no-xattrs null=T
      numeric-owner occurrence old-archive one-file-system one-top-level overwrite overwrite-dir
      owner owner-map pax-option portability posix preserve-order=s preserve-permissions=p
      quote-chars quoting-style read-full-records=B record-size recursion recursive-unlink
      remove-files restrict rmt-command rsh-command same-order=s same-owner same-permissions=p
      seek=n selinux show-defaults show-omitted-dirs show-snapshot-field-ranges show-stored-names
      show-transformed-names skip-old-files sort sparse=S sparse-version starting-file=K
      strip-components suffix tape-length=L test-label to-command to-stdout=O totals touch=m
      transform uncompress=Z ungzip=z unlink-first=U unquote update=u use-compress-program=I utc
      verbatim-files-from=T verbose=v verify=W volno-file warning wildcards wildcards-match-slash
      xattrs xattrs-exclude xattrs-include xform xz=J zstd
      """),
    "tee": RealOptions(
      "aip", busybox: "ai",
      "append=a ignore-interrupts=i output-error"),
    "top": RealOptions(
      "1EHOSUVbcdehinopsuw", busybox: "Hbdn",
      """
      accum-time-toggle=S batch-mode=b cmdline-toggle=c delay=d filter-any-user=U
      filter-only-euser=u idle-toggle=i iterations=n list-fields=O pid=p scale-summary-mem=E
      scale-task-mem=e secure-mode=s single-cpu-toggle=1 sort-override=o threads-show=H width=w
      """),
    "touch": RealOptions(
      "acdfhmrt", busybox: "acdhmrt",
      "date=d no-create=c no-dereference=h reference=r time"),
    "tr": RealOptions(
      "Ccdst", busybox: "cds",
      "complement=c delete=d squeeze-repeats=s truncate-set1=t"),
    "truncate": RealOptions(
      "cors", busybox: "cs",
      "io-blocks=o no-create=c reference=r size=s"),
    "uname": RealOptions(
      "aimnoprsv", busybox: "aimnoprsv",
      """
      all=a hardware-platform=i kernel-name=s kernel-release=r kernel-version=v machine=m
      nodename=n operating-system=o processor=p
      """),
    "uniq": RealOptions(
      "Dcdfisuwz", busybox: "cdfisuwz",
      """
      all-repeated check-chars=w count=c group ignore-case=i repeated=d skip-chars=s skip-fields=f
      unique=u zero-terminated=z
      """),
    "uptime": RealOptions(
      "Vhps", busybox: "",
      "pretty=p since=s"),
    "useradd": RealOptions(
      "DFGKMNPRUZbcdefghklmoprsu", busybox: nil,
      """
      add-subids-for-system=F badname base-dir=b btrfs-subvolume-home comment=c create-home=m
      defaults=D expiredate=e gid=g groups=G home-dir=d inactive=f key=K no-create-home=M
      no-log-init=l no-user-group=N non-unique=o password=p prefix=P root=R selinux-user=Z shell=s
      skel=k system=r uid=u user-group=U
      """),
    "userdel": RealOptions(
      "PRZfhr", busybox: nil,
      "force=f prefix=P remove=r root=R selinux-user=Z"),
    "usermod": RealOptions(
      "GLPRUVWZabcdefghlmoprsuvw", busybox: nil,
      """
      add-subgids=w add-subuids=v append=a badname=b comment=c del-subgids=W del-subuids=V
      expiredate=e gid=g groups=G home=d inactive=f lock=L login=l move-home=m non-unique=o
      password=p prefix=P remove=r root=R selinux-user=Z shell=s uid=u unlock=U
      """),
    "wc": RealOptions(
      "Lclmw", busybox: "Lclmw",
      "bytes=c chars=m files0-from lines=l max-line-length=L words=w"),
    "who": RealOptions(
      "HTabdlmpqrstuw", busybox: "Ha",
      """
      all=a boot=b count=q dead=d heading=H ips login=l lookup mesg=T message process=p runlevel=r
      short=s time=t users=u writable
      """),
    "xargs": RealOptions(
      "0EILPadeilnoprstx", busybox: "0EIPaenprstx",
      """
      arg-file=a delimiter=d eof=e exit=x interactive=p max-args=n max-chars=s max-lines=L
      max-procs=P no-run-if-empty=r null=0 open-tty=o process-slot-var replace=i show-limits
      verbose=t
      """),
    "xxd": RealOptions(
      "CERabcdeghilnoprsuv", busybox: nil,
      ""),
  ]
}
