import Cluster

/// Subcommands and similar words of real programs, which tell what is not simulated from a mistake.
enum RealSubcommands {
  static let apk: [String] = WordList.split(
    """
    audit cache dot fetch fix index info list manifest policy search stats verify version
    """)

  static let apt: [String] = WordList.split(
    """
    build-dep changelog check depends download edit-sources indextargets list policy rdepends
    satisfy search show showsrc source
    """)

  static let aptCache: [String] = WordList.split(
    """
    depends dump pkgnames rdepends search show showpkg showsrc stats unmet
    """)

  static let crictl: [String] = WordList.split(
    """
    attach checkpoint completion config create events help imagefsinfo info inspecti metricsp
    port-forward pull rmi rmp run runp runtime-config start statsp stopp update
    """)

  static let git: [String] = WordList.split(
    """
    add am apply archive bisect blame branch bundle cat-file checkout cherry-pick clean commit
    config describe diff fetch format-patch fsck gc grep help init lfs log ls-files ls-remote
    ls-tree merge mv notes pull push rebase reflog remote reset restore rev-list rev-parse revert
    rm shortlog show show-ref sparse-checkout stash status submodule switch symbolic-ref tag
    worktree
    """)

  static let jq: [String] = WordList.split(
    """
    IN INDEX ascii bsearch builtins capture combinations debug def delpaths env exp explode fabs
    flatten foreach from_entries fromdate fromdateiso8601 fromstream getpath gmtime halt
    halt_error implode import in include index indices infinite input input_filename inputs inside
    isempty isnan label leaf_paths limit localtime log log10 log2 match mktime nan now nth path
    paths pow recurse repeat rindex scan setpath splits sqrt stderr strftime strptime todate
    todateiso8601 tostream transpose until utf8bytelength walk while
    all any ceil destructuring exp10 finites gsub input_line_number
    isinfinite isnormal iterables normals range round scalars split strflocaltime sub
    test trunc
    """)

  static let npm: [String] = WordList.split(
    """
    adduser audit bugs config dedupe diff docs doctor exec explain fund get help info link list ll
    login logout ls outdated pack ping pkg prefix prune publish rebuild remove restart rm root
    search set shrinkwrap stop un uninstall up update upgrade version view whoami why x
    """)

  static let openssl: [String] = WordList.split(
    """
    aes-128-cbc aes-256-cbc asn1parse base64 ca ciphers cms crl crl2pkcs7 dgst dhparam dsa
    dsaparam ec ecparam enc engine errstr gendsa info kdf list mac md5 ocsp passwd pkcs12 pkcs7
    pkcs8 pkeyparam pkeyutl prime rehash rsautl s_server s_time sha1 sha256 sha512 smime speed
    storeutl ts
    """)

  static let opensslOptions: [String] = WordList.split(
    """
    CA CAform CAkey CAkeyform CAserial CAstore CRLfile aes128 aes192 aes256 attime certopt
    checkemail checkend checkhost checkip config copy_extensions crl_check dateopt des des3 email
    engine ext extensions extfile force_pubkey hash help inform issuer_hash key keyform md5
    nameopt new nocert ocsp_uri outform pass passin passout pkeyopt pubin purpose rand reqopt
    section sha1 sha384 sha512 signkey sigopt subj subject_hash text trusted verify_hostname
    verify_ip x509toreq
    """)

  static let pip: [String] = WordList.split(
    """
    --help -h cache check completion config debug download freeze hash help index inspect list
    lock search show uninstall wheel
    """)

  static let systemctl: [String] = WordList.split(
    """
    add-requires add-wants cancel clean default edit emergency freeze get-default halt help
    hibernate import-environment is-system-running isolate link list-automounts list-dependencies
    list-jobs list-machines list-sockets list-timers mask poweroff preset preset-all reboot
    reenable reload reload-or-restart rescue revert set-default set-environment set-property
    show-environment suspend thaw try-reload-or-restart try-restart unmask unset-environment
    """)
}
