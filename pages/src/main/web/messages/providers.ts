import { inLanguage } from ".";

export const providerTexts = inLanguage({
  en: {
    continueWith: (provider: string) => `Continue with ${provider}`,
    orPassword: "Or with your email address:",
    waiting: "Signing you in",
    cancelled: "You were not signed in.",
    back: "Back to sign-in",
    join: "Check your name and email address. We will send all emails about your orders to this address.",
    haveAccount: "I already have an account",
    linkTitle: "Connect your account",
    known: "You already have an account.",
    link: "Enter its password once. From then on you can sign in either way.",
    linkButton: "Connect and sign in",
    linked: (provider: string) => `Connected with ${provider}`,
    unlinkDetail:
      "After disconnecting, you will sign in with your password. Changing your password also disconnects it.",
    unlink: "Disconnect",
    nowStaff: "Welcome. Staff sign in with a password, so please sign in again with yours.",
    setPassword: "No password yet? Set one",
    noPassword:
      "You have no password yet. You need one to change your email address or to delete your account. We will email you a link to set it. You will be asked for it once, the next time you sign in.",
    problems: {
      PROVIDER_LOGIN_FAILED: "The sign-in did not work, or took too long. Please start again.",
      PROVIDER_UNAVAILABLE: "This sign-in method is not responding. Please try again in a moment.",
      FRESH_LOGIN_REQUIRED:
        "For your security, please sign out and back in, then change the address straight away.",
      PASSWORD_REQUIRED:
        "Staff, and customers who use two-step verification, must sign in with their password.",
    },
  },
  ko: {
    continueWith: (provider) => `${provider} 로그인`,
    orPassword: "또는 이메일로 계속하기",
    waiting: "로그인 중입니다",
    cancelled: "로그인이 완료되지 않았습니다.",
    back: "로그인 화면으로",
    join: "이름과 이메일 주소를 확인해 주세요. 주문 안내를 이 주소로 보내 드립니다.",
    haveAccount: "기존 계정에 연결하기",
    linkTitle: "계정 연결",
    known: "이미 가입한 계정이 있습니다.",
    link: "비밀번호를 한 번만 입력해 주세요. 다음부터는 간편하게 로그인할 수 있습니다.",
    linkButton: "연결하고 로그인",
    linked: (provider) => `${provider} 계정 연결됨`,
    unlinkDetail: "해제하면 비밀번호로 로그인합니다. 비밀번호를 변경해도 연결이 해제됩니다.",
    unlink: "연결 해제",
    nowStaff: "환영합니다. 직원은 비밀번호로만 로그인할 수 있으니 다시 로그인해 주세요.",
    setPassword: "비밀번호가 없다면 설정하기",
    noPassword:
      "아직 비밀번호가 없습니다. 이메일 주소를 변경하거나 탈퇴하려면 비밀번호가 필요합니다. 설정 링크를 이메일로 보내 드립니다. 설정 후 첫 간편 로그인 때 비밀번호를 한 번 입력하셔야 합니다.",
    problems: {
      PROVIDER_LOGIN_FAILED: "로그인에 실패했거나 시간이 지났습니다. 처음부터 다시 시도해 주세요.",
      PROVIDER_UNAVAILABLE: "지금은 간편 로그인을 이용할 수 없습니다. 잠시 후 다시 시도해 주세요.",
      FRESH_LOGIN_REQUIRED: "보안을 위해 로그아웃 후 다시 로그인하고 바로 주소를 변경해 주세요.",
      PASSWORD_REQUIRED:
        "직원 계정과 2단계 인증을 사용하는 계정은 비밀번호로만 로그인할 수 있습니다.",
    },
  },
});
