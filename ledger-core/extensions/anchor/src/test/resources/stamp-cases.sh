#!/usr/bin/env bash
# Prints stamp-cases.txt: time stamps that openssl makes with keys and certificates of many kinds, each with the finding that
# the verifiers in Java and JavaScript must give. A stamp is checked as of its own time, so the file does not age.
set -euo pipefail
cd "$(mktemp -d)"
trap 'rm -rf "$PWD"' EXIT

P256='-newkey ec -pkeyopt ec_paramgen_curve:P-256'
AUTHORITY='basicConstraints=critical,CA:TRUE'
STAMPING='extendedKeyUsage=critical,timeStamping'

# certify NAME ISSUER KEY_OPTIONS EXTENSION...; a root is its own issuer
certify() {
    local name=$1 issuer=(-CA "$2.pem" -CAkey "$2.key") key=$3 extensions=()
    [[ $1 != "$2" ]] || issuer=()
    for extension in "${@:4}" subjectKeyIdentifier=hash; do
        extensions+=(-addext "$extension")
    done
    # shellcheck disable=SC2086 # the options of the key are several words
    openssl req -config /dev/null -x509 -nodes -subj "/CN=${NAME:-$name}" -days 3650 $key "${issuer[@]}" "${extensions[@]}" \
        -keyout "$name.key" -out "$name.pem" 2>/dev/null
}

# stamp FINDING DESCRIPTION SIGNER [OPTION OF openssl cms]...
stamp() {
    openssl cms -sign -binary -nodetach -cades -nosmimecap -econtent_type id-smime-ct-TSTInfo -in "${INFO:-info.der}" \
        -md "${HASH:-sha256}" -signer "$3.pem" -inkey "$3.key" "${@:4}" -outform DER -out token.der
    echo "$2 | $1 | $(base64 -w0 token.der)"
}

# info FILE TIME: a TSTInfo over "hello"
info() {
    printf '%s\n' 'asn1=SEQUENCE:info' '[info]' 'version=INT:1' 'policy=OID:2.999.1' 'imprint=SEQUENCE:imprint' \
        'serial=INT:7' "time=GENTIME:$2" '[imprint]' 'algorithm=SEQUENCE:sha256' \
        "hash=FORMAT:HEX,OCT:$(printf hello | sha256sum | cut -c-64)" '[sha256]' 'id=OID:sha256' >info.cnf
    openssl asn1parse -genconf info.cnf -noout -out "$1"
}

certify root root '-newkey rsa:2048' "$AUTHORITY"
certify middle root "$P256" "$AUTHORITY,pathlen:0"
certify deeper middle "$P256" "$AUTHORITY"
certify for-mail root "$P256" "$AUTHORITY" extendedKeyUsage=emailProtection
certify for-lists root "$P256" "$AUTHORITY" keyUsage=critical,cRLSign
certify p256 root "$P256" "$STAMPING"
certify p521 root '-newkey ec -pkeyopt ec_paramgen_curve:P-521' "$STAMPING"
certify rsa root '-newkey rsa:2048' "$STAMPING"
for issuer in middle deeper for-mail for-lists p256; do
    certify "under-$issuer" "$issuer" "$P256" "$STAMPING"
done
NAME=root certify namesake namesake "$P256" "$AUTHORITY"
certify under-namesake namesake "$P256" "$STAMPING"
certify server root "$P256" extendedKeyUsage=critical,serverAuth
certify two-purposes root "$P256" "$STAMPING,serverAuth"
certify uncritical root "$P256" extendedKeyUsage=timeStamping
certify for-encryption root "$P256" "$STAMPING" keyUsage=critical,keyAgreement
certify strange root "$P256" "$STAMPING" 2.999.2=critical,ASN1:NULL
info info.der "$(date -u -d tomorrow +%Y%m%d%H%M%S.25Z)"
info early.der 20010101000000Z

echo '# Written by stamp-cases.sh. A case has its name, its finding, and a token over "hello" in Base64.'
echo "authorities | $(base64 -w0 root.pem)"
stamp CONFIRMED 'ECDSA with P-256' p256
HASH=sha512 stamp CONFIRMED 'ECDSA with P-521' p521
stamp CONFIRMED 'RSA' rsa
HASH=sha384 stamp CONFIRMED 'RSA-PSS' rsa -keyopt rsa_padding_mode:pss -keyopt rsa_pss_saltlen:digest
stamp CONFIRMED 'a signer named by its key' p256 -keyid
stamp CONFIRMED 'an issuer in between' under-middle -certfile middle.pem
stamp UNCHECKED 'the issuer in between is missing' under-middle
cat middle.pem deeper.pem >both.pem
stamp UNCHECKED 'a path that is longer than its issuer allows' under-deeper -certfile both.pem
stamp UNCHECKED 'an issuer that is no authority' under-p256 -certfile p256.pem
stamp UNCHECKED 'an issuer for mail' under-for-mail -certfile for-mail.pem
stamp UNCHECKED 'an issuer that may not sign certificates' under-for-lists -certfile for-lists.pem
stamp UNCHECKED 'a root of the same name in the stamp' under-namesake -certfile namesake.pem
stamp UNCHECKED 'an unknown critical extension' strange
stamp UNCHECKED 'no certificate' p256 -nocerts
stamp REFUTED 'the certificate of a web server' server
stamp REFUTED 'a certificate with two purposes' two-purposes
stamp REFUTED 'a purpose that is not critical' uncritical
stamp REFUTED 'a key that may not sign' for-encryption
INFO=early.der stamp REFUTED 'a time before its certificate' p256
HASH=sha1 stamp REFUTED 'signed over SHA-1' p256
